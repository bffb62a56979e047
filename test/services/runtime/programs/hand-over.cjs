// Whoever started this process acts as its program.
process.emit('started', require);
