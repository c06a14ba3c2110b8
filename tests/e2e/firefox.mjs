// The main way through the site in Firefox. Run by scripts/test firefox, which names the two programs in FIREFOX and GECKODRIVER.

import assert from 'node:assert/strict';
import { testMainWay } from './mainway.mjs';

const { FIREFOX, GECKODRIVER } = process.env;
assert.ok(FIREFOX && GECKODRIVER, 'FIREFOX and GECKODRIVER must name the two programs: run scripts/test firefox.');

testMainWay({
  command: (port) => [GECKODRIVER, '--host', '127.0.0.1', '--port', String(port), '--websocket-port', '0'],
  capabilities: { 'moz:firefoxOptions': { binary: FIREFOX, args: ['-headless'] } },
});
