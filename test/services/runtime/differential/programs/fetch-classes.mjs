import { inspect } from 'node:util';

import { attempt, print } from '../support/helpers.mjs';

const argumentsByName = { Request: ['http://app/items'], Response: [], Headers: [], FormData: [] };
for (const [name, given] of Object.entries(argumentsByName)) {
  const Base = globalThis[name];
  class Own extends Base {
    static label = 'own';
    #secret = 7;
    get secret() {
      return this.#secret;
    }
  }
  Own.assigned = 1;
  const [own, plain] = [new Own(...given), new Base(...given)];
  print(name, Base.name, Base.length, Own.name, own.secret, own.constructor === Own);
  print(own instanceof Own, own instanceof Base, plain instanceof Own, plain.constructor === Base);
  print(Object.getPrototypeOf(Own) === Base, Object.getPrototypeOf(plain) === Base.prototype);
  print(Base.label, Base.assigned, Object.getOwnPropertyNames(Base).sort());
  print(inspect(plain).split(' ')[0], await attempt(() => Base(...given)));
}
class OwnResponse extends Response {}
print(Response.json({}).constructor === Response, await OwnResponse.json({ a: 1 }).text());
print(Response.redirect('http://app/', 307).status, new Response().headers.constructor === Headers);
print((await fetch('data:,text')).constructor === Response);
Response.patched = () => 'patched';
print(OwnResponse.patched(), Object.hasOwn(Response, 'patched'));

class OwnSocket extends WebSocket {}
const socket = new OwnSocket('ws://127.0.0.1:1');
print(socket instanceof OwnSocket, OwnSocket.OPEN, socket.readyState);
socket.close();
