// No framework, but an OpenAPI description that the service serves.
const { createServer } = require('node:http');
const { json } = require('node:stream/consumers');

const schema = {
  type: 'object',
  required: ['zip'],
  properties: { zip: { type: 'string', pattern: '^\\d{5}$' } },
};
const post = {
  requestBody: { content: { 'application/json': { schema } } },
  responses: { 201: {} },
};
const description = { openapi: '3.1.0', paths: { '/tasks': { post } } };

createServer(async (request, response) => {
  if (request.url === '/openapi.json') return response.end(JSON.stringify(description));
  if (request.url !== '/tasks') return response.writeHead(404).end();
  const { zip } = await json(request);
  response.writeHead(/^\d{5}$/.test(zip) ? 201 : 422).end();
}).listen(3000);
