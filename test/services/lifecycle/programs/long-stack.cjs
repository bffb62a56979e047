console.error(`Error: unknown dialect${'\n    at load (injector.js:1:1)'.repeat(30)}`);
process.exit(1);
