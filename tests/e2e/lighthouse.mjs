// Holds one page of each kind to Lighthouse's accessibility, best practices, SEO, and layout shift. Run by scripts/test; addresses as
// arguments choose other pages. The performance score is a timing, so benches/lighthouse.mjs measures it.

import { audit, oneOfEachKind } from './audit.mjs';

const CATEGORIES = ['accessibility', 'best-practices', 'seo'];
const SHIFT = 'cumulative-layout-shift';
const SHIFT_MAX = 0.02;

const addresses = process.argv.length > 2 ? process.argv.slice(2) : oneOfEachKind();
for await (const { address, scores, audits, failings } of audit(addresses, CATEGORIES, [SHIFT])) {
  const shift = audits[SHIFT].numericValue;
  const passed = CATEGORIES.every((name) => scores[name] === 100) && shift <= SHIFT_MAX;
  const figures = [...CATEGORIES.map((name) => `${name} ${scores[name]}`), `layout shift ${shift?.toFixed(3) ?? audits[SHIFT].errorMessage}`];
  console.log([`${passed ? 'passed' : 'FAILED'}  /${address}: ${figures.join(', ')}`, ...failings].join('\n      '));
  if (!passed) process.exitCode = 1;
}
