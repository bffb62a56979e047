// Passes `require` to the test that started this process, which then acts as its program.
process.emit('started', require);
