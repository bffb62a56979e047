// A register with one client, in a correct version and in broken ones.
export class Store {
  value = null;
  constructor(env) {
    this.env = env;
  }
  store(value) {
    this.value = value;
  }
  onMessage(from, { type, value }, replyTo) {
    if (type === 'write') this.store(value);
    this.env.reply(from, replyTo, { type: 'value', value: this.value });
  }
}

export class ForgetfulStore extends Store {
  store() {}
}

export class ThrowingStore extends Store {
  store() {
    throw new Error('no space');
  }
}

export class SilentStore {}

/** @param names The names under which it records its write and its read. */
export const createClient =
  ([write, read] = ['write', 'read']) =>
  (env, record) => ({
    async onStart() {
      const written = record(write, 'x', 1);
      if ((await env.callAsync(0, { type: 'write', value: 1 }, 100_000)).ok) written.ok();
      else written.info();
      const reading = record(read, 'x');
      const response = await env.callAsync(0, { type: 'read' }, 100_000);
      if (response.ok) reading.ok(response.message.value);
      else reading.info();
    },
  });
