// A seam between the core and the code for services: see `tools/build/lazy-modules.mjs`.

import * as stories from '../services/explain-services/for-core.ts';

export const loadStories = (): typeof stories => stories;
