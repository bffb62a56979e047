const { AFTER_MS, CODE } = process.env;
process.on('uncaughtException', () => process.exit(Number(CODE)));
setTimeout(() => JSON.parse('no job'), Number(AFTER_MS));
