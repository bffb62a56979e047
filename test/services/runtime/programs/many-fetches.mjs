import { createServer } from 'node:http';

const server = createServer((_, response) => response.end('x')).listen(80);
let answers = 0;
while (answers < 300) answers += (await (await fetch('http://one/')).text()).length;
console.log(`${answers} answers`);
server.close();
