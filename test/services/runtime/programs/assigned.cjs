/* global ofOne */
globalThis.fetch = () => 'mine';
globalThis.ofOne = 1;
Array.prototype.ofOne = true;
console.log(fetch(), typeof ofOne, [].ofOne);
