// Adds a method to a built-in class, as polyfills do.
Promise.later ??= (milliseconds) => new Promise((done) => setTimeout(done, milliseconds));

void Promise.later(100).then(() => console.log('later'));
