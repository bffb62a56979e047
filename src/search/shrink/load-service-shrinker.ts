// A seam between the core and the code for services: see `tools/build/lazy-modules.mjs`.

import * as serviceShrinker from '../../services/shrink/for-core.ts';

export const loadServiceShrinker = (): typeof serviceShrinker => serviceShrinker;
