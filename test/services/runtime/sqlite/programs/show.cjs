// These programs print the same lines with the real drivers and in the simulation.
const { inspect } = require('node:util');

const format = (value) => inspect(value, { depth: 5, breakLength: Infinity, compact: true });
const describe = (error) => `${error.name}: ${error.message} ${format({ ...error })}`;

/** Prints the result of `work`, or its error. */
function show(label, work) {
  try {
    console.log(label, format(work()));
  } catch (error) {
    console.log(label, 'throws', describe(error));
  }
}

async function showAsync(label, work) {
  try {
    console.log(label, format(await work()));
  } catch (error) {
    console.log(label, 'rejects', describe(error));
  }
}

const PRAGMAS = [
  'journal_mode',
  'synchronous',
  'foreign_keys',
  'busy_timeout',
  'page_size',
  'cache_size',
  'recursive_triggers',
  'auto_vacuum',
  'wal_autocheckpoint',
  'trusted_schema',
];

module.exports = { show, showAsync, PRAGMAS };
