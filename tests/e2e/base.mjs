// The folder from which the tests serve the site. It is not the host's root, since one build must work from any path. A build that knows
// its address gets that folder, because its 404 page names it.

export const BASE = process.env.FAULTLINE_SITE ? new URL(process.env.FAULTLINE_SITE).pathname.replace(/\/*$/, '/') : '/some/where/';
