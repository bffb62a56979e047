// Exits at once, because its standard input is empty.
import { createInterface } from 'node:readline';

createInterface({ input: process.stdin }).on('line', console.log);
