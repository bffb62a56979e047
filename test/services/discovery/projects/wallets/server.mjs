// Fastify with zod: an API key, a required header, ids in bodies, and responses that never end.
import { randomUUID } from 'node:crypto';
import Fastify from 'fastify';
import { z } from 'zod';

const Keyed = z.object({ 'idempotency-key': z.string() });
const NewWallet = z.object({ email: z.email(), currency: z.enum(['EUR', 'USD']) });
const NewTopup = z.object({ walletId: z.uuid(), amount: z.int().min(5) });
const NewTransfer = z.object({ from: z.uuid(), to: z.uuid(), amount: z.int().positive() });
const [wallets, keys] = [new Map(), new Set()];

const app = Fastify();
app.addHook('onRequest', async (request, reply) => {
  if (request.headers['x-api-key'] !== process.env.API_KEY) return reply.code(401).send();
});
app.setErrorHandler((error, request, reply) => reply.code(400).send({ error: 'Bad request' }));
app.post('/transfers', async (request, reply) => {
  const { from, to } = NewTransfer.parse(request.body);
  return reply.code(wallets.has(from) && wallets.has(to) && from !== to ? 201 : 404).send({});
});
app.post('/topups', async (request, reply) => {
  const key = Keyed.parse(request.headers)['idempotency-key'];
  const { walletId } = NewTopup.parse(request.body);
  if (keys.has(key)) return reply.code(409).send({});
  keys.add(key);
  return reply.code(wallets.has(walletId) ? 201 : 404).send({});
});
app.post('/wallets', async (request) => {
  const wallet = { id: randomUUID(), ...NewWallet.parse(request.body) };
  wallets.set(wallet.id, wallet);
  return wallet;
});
app.get('/wallets/:id', async (request) => wallets.get(request.params.id) ?? null);
app.get('/wallets/:id/events', (request, reply) => {
  reply.hijack().raw.writeHead(200, { 'content-type': 'text/event-stream' }).write(': open\n\n');
});
app.get('/wallets/:id/changes', () => new Promise(() => {}));
app.get('/receipts/:id', async () => null);
await app.listen({ host: '0.0.0.0', port: 3000 });
