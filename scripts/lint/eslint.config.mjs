// ESLint's recommended rules. Tests and benches run in Node, and hand functions to the browser.

import js from '@eslint/js';
import globals from 'globals';

export default [
  js.configs.recommended,
  { files: ['**/*.js'], languageOptions: { globals: globals.browser } },
  { files: ['**/*.mjs'], languageOptions: { globals: globals.nodeBuiltin } },
  { files: ['tests/**', 'benches/**'], languageOptions: { globals: globals.browser } },
];
