// How many browsers fit into this machine's memory.
import { totalmem } from 'node:os';

/** A browser with its Node holds up to 0.5 GB. The rest is for larger pages, and for whatever else runs. */
const BYTES_PER_BROWSER = 1.5 * 2 ** 30;

/** In a container, its limit. Without one, Node gives nothing, 0, or a huge number. */
const memoryBytes = () => Math.min(totalmem(), process.constrainedMemory() || Infinity);

export const browsersThatFit = (bytes = memoryBytes()) => Math.max(1, Math.floor(bytes / BYTES_PER_BROWSER));
