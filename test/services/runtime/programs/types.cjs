// Prints the values from Node.js modules that fail `instanceof`, as they would in a second realm.
const fs = require('node:fs');
const { Readable } = require('node:stream');
const util = require('node:util');

const thrownBy = (work) => {
  try {
    work();
  } catch (error) {
    return error;
  }
  return undefined;
};

const holds = {
  'an error of fs is an Error': thrownBy(() => fs.readFileSync('/nowhere')) instanceof Error,
  'an error of URL is a TypeError': thrownBy(() => new URL('::')) instanceof TypeError,
  'a buffer is a Uint8Array': Buffer.from('a') instanceof Uint8Array,
  'a list of querystring is an Array':
    require('node:querystring').parse('a=1&a=2').a instanceof Array,
  'what JSON makes is an Object': JSON.parse('{}') instanceof Object,
  'a promise of streams is a Promise':
    require('node:stream/promises').finished(Readable.from([])) instanceof Promise,
  'a cloned map is a Map': structuredClone(new Map()) instanceof Map,
  'a time of fs is a Date': fs.statSync(__filename).mtime instanceof Date,
  'a date is called Date': new Date().constructor.name === 'Date' && util.types.isDate(new Date()),
  'Date can be extended': new (class extends Date {
    isOwn = true;
  })().isOwn,
  'equal data is equal': util.isDeepStrictEqual(JSON.parse('{"a":[1]}'), { a: [1] }),
};

const broken = Object.keys(holds).filter((what) => !holds[what]);
console.log(`${Object.keys(holds).length} checked, not so: ${broken.join('; ') || 'none'}`);
