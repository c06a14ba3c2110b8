// ESLint's recommended rules. Tests, benches, and the script for frames run in Node, and hand functions to the browser.

import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { files: ['**/*.js'], languageOptions: { globals: globals.browser } },
  { files: ['**/*.mjs'], languageOptions: { globals: globals.nodeBuiltin } },
  { files: ['tests/**', 'benches/**', 'scripts/frames.mjs'], languageOptions: { globals: globals.browser } },
];
