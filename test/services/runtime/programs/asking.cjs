/* global ofOne */
console.log(typeof fetch, typeof ofOne, typeof globalThis.ofOne);
