// Sends REQUESTS messages to Kafka with acks=all. It uses version 0 of the protocol and no library,
// so that `splitbrain bench services` needs no packages.
import { once } from 'node:events';
import { connect } from 'node:net';
import { setTimeout } from 'node:timers/promises';
import { crc32 } from 'node:zlib';

const { BROKERS, REQUESTS, INTERVAL_MS } = process.env;
const [PRODUCE, METADATA] = [0, 3];

const int16 = (value) => Buffer.from([value >> 8, value]);
const int32 = (value) => Buffer.from([value >> 24, value >> 16, value >> 8, value]);
const text = (value) => Buffer.concat([int16(value.length), Buffer.from(value)]);
const sized = (...parts) => Buffer.concat([int32(Buffer.concat(parts).length), ...parts]);

async function request(socket, api, ...body) {
  socket.write(sized(int16(api), int16(0), int32(1), text('producer'), ...body));
  const [response] = await once(socket, 'data');
  return response;
}

/** Returns false if the broker is not the leader. */
async function produce(socket, value) {
  const message = Buffer.concat([int16(0), int32(-1), sized(Buffer.from(value))]);
  const messages = sized(Buffer.alloc(8), sized(int32(crc32(message)), message));
  const topics = [int32(1), text('greetings'), int32(1), int32(0), messages];
  const response = await request(socket, PRODUCE, int16(-1), int32(5000), ...topics);
  // The response ends with the error code and an offset of 8 bytes.
  return response.readInt16BE(response.length - 10) === 0;
}

await setTimeout(100);
const sockets = BROKERS.split(',').map((host) => connect(9092, host));
await request(sockets[0], METADATA, int32(1), text('greetings'));
for (let sent = 0, broker = 0, attempts = 0; sent < Number(REQUESTS); attempts += 1) {
  if (attempts > 2 * Number(REQUESTS)) throw new Error('no broker accepts the messages');
  await setTimeout(Number(INTERVAL_MS));
  if (await produce(sockets[broker], `hello ${sent}`)) sent += 1;
  else broker = (broker + 1) % sockets.length;
}
for (const socket of sockets) socket.end();
