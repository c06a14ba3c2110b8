// The image that chats and feeds show for a link: a page's title beside its scene.

import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { color, inLightTheme } from './styles.mjs';

const require = createRequire(import.meta.url);
/** @type {typeof import('@resvg/resvg-wasm')} */
const { Resvg, initWasm } = require('@resvg/resvg-wasm');
await initWasm(readFileSync(require.resolve('@resvg/resvg-wasm/index_bg.wasm')));

const FONTS = ['400', '600'].map((weight) => readFileSync(new URL(`../fonts/faultline-sans-${weight}.woff2`, import.meta.url)));
const MARGIN = 40;
const COLUMN = 350;
/** The width of a wide letter, as a share of the font's size. */
const LETTER = 0.44;

/**
 * Text in the left column.
 * @param {string} text
 * @param {{ top: number, size: number, weight: number, ink: string }} style
 * @returns {{ svg: string, bottom: number }}
 */
function paragraph(text, { top, size, weight, ink }) {
  const letters = Math.floor(COLUMN / (size * LETTER));
  const lines = text.match(new RegExp(`\\S.{0,${letters - 1}}(?=\\s|$)|\\S+`, 'g')) ?? [];
  const leading = size * 1.2;

  const drawn = lines.map((line, index) => {
    const escaped = line.replaceAll('&', '&amp;').replaceAll('<', '&lt;');
    return `<text x="${MARGIN}" y="${top + size + index * leading}">${escaped}</text>`;
  });
  return {
    svg: `<g font-size="${size}" font-weight="${weight}" fill="${color(ink)}">${drawn.join('')}</g>`,
    bottom: top + lines.length * leading,
  };
}

/**
 * @param {string} scene an SVG file
 * @param {string} title
 * @param {string} teaser
 * @returns {Uint8Array} a PNG file of 1200 by 630 pixels
 */
export function drawPreview(scene, title, teaser) {
  const brand = paragraph('Faultline', { top: MARGIN, size: 32, weight: 600, ink: '--fault' });
  const heading = paragraph(title, { top: brand.bottom + 24, size: 50, weight: 600, ink: '--ink' });
  const below = paragraph(teaser, { top: heading.bottom + 20, size: 27, weight: 400, ink: '--ink-2' });

  const card = `<svg xmlns="http://www.w3.org/2000/svg" width="1200" height="630">
    <rect width="1200" height="630" fill="${color('--paper')}"/>
    <rect x="420" width="780" height="630" fill="${color('--sheet')}"/>
    ${brand.svg}${heading.svg}${below.svg}
    ${scene.replace('<svg ', '<svg x="430" width="760" height="630" ')}
  </svg>`;
  return new Resvg(inLightTheme(card), { font: { fontBuffers: FONTS } }).render().asPng();
}
