import { editIn } from '../../reported/mistakes/edits.mjs';

export { copy, editIn } from '../../reported/mistakes/edits.mjs';

export const simulation = editIn('simulation.mjs');

/** Describes the copy of a file of ../programs into the project, as `file`. */
export const program = (name, file = name) => ({ file, copyOf: `../explained/programs/${name}` });

/** Makes a file of ../programs the entry of the adapter. */
export const entry = (name) => [program(name), simulation('./adapter.mjs', `./${name}`)];

export const IN_MEMORY = simulation(
  "timeout: '300ms',",
  "timeout: '300ms',\n    assumes: ['keeps no state on disk'],",
);
