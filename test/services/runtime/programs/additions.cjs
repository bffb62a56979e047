// Adds to the language what it misses, as libraries do.
Promise.later ??= (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

void Promise.later(100).then(() => console.log('later'));
