import type { Call, CallDecoder, CallDescription, CallSink } from '../../../sim/index.ts';
import {
  addPassword,
  addPlainLogin,
  HandshakeFilter,
  MAX_BODY_LENGTH,
  shorten,
} from '../../wire/index.ts';
import { findAddress, LineReader, parseMail } from './wire.ts';

type Description = Omit<CallDescription, 'protocol'>;

/** Each command is a call, and so is the message that follows `DATA`. Only the message writes. */
export class SmtpDecoder implements CallDecoder {
  readonly #sink: CallSink;
  readonly #commands = new LineReader();
  readonly #replies = new LineReader();
  readonly #pending: Call[] = [];
  #tls = { client: new HandshakeFilter(), server: new HandshakeFilter() };
  #recipients: string[] = [];
  #isLoggingIn = false;
  /** The words that the client has sent since `AUTH`. */
  #login: string[] = [];

  constructor(sink: CallSink) {
    this.#sink = sink;
  }

  fromClient(bytes: Buffer): void {
    for (const item of this.#commands.push(this.#tls.client.filter(bytes))) {
      const call = typeof item === 'string' ? this.#describe(item) : this.#describeMail(item.raw);
      this.#pending.push(this.#sink.add({ protocol: 'smtp', ...call }));
    }
  }

  fromServer(bytes: Buffer): void {
    for (const line of this.#replies.push(this.#tls.server.filter(bytes)) as Iterable<string>) {
      // A reply continues after a line such as `250-AUTH`, and the greeting answers no call.
      const call = line[3] === '-' ? undefined : this.#pending.shift();
      if (call === undefined) continue;
      this.#sink.answer(call, shorten(line), /^[45]/.test(line));
      this.#isLoggingIn = line.startsWith('334');
      if (line.startsWith('354')) this.#commands.expectMessage();
      if (call.text === 'STARTTLS')
        this.#tls = { client: new HandshakeFilter(), server: new HandshakeFilter() };
    }
  }

  #describe(line: string): Description {
    if (this.#isLoggingIn || /^AUTH /i.test(line)) {
      this.#readLogin(line);
      return { kind: 'handshake', text: 'AUTH', pattern: 'AUTH' };
    }
    const verb = /^(EHLO|HELO|STARTTLS|MAIL FROM|RCPT TO|DATA|RSET|NOOP|QUIT)\b/i.exec(line)?.[0];
    if (verb === undefined) return { text: 'data', pattern: 'data' };
    const name = verb.toUpperCase();
    const address = findAddress(line);
    if (/^(EHLO|HELO|STARTTLS)/.test(name)) return { kind: 'handshake', text: name, pattern: name };
    if (address === undefined)
      return { text: name, pattern: name, effect: 'none', routine: 'setup' };
    this.#recipients = name === 'RCPT TO' ? [...this.#recipients, address] : [];
    return { text: `${name} ${address}`, pattern: `${name} *`, effect: 'none', routine: 'setup' };
  }

  /** `PLAIN` has one message. `LOGIN` sends the user, and then the password. */
  #readLogin(line: string): void {
    if (!this.#isLoggingIn) this.#login = [];
    this.#login.push(...line.split(' '));
    const [, mechanism = '', ...messages] = this.#login;
    const message = messages[/^login$/i.test(mechanism) ? 1 : 0];
    if (message === undefined) return;
    addPassword(message);
    addPlainLogin(Buffer.from(message, 'base64').toString());
  }

  #describeMail(raw: string): Description {
    const { to, subject, text, html } = parseMail({ from: '', to: this.#recipients }, raw);
    return {
      text: `message ${JSON.stringify(shorten(subject))} to ${shorten(to.join(', '))}`,
      pattern: 'message *',
      body: shorten(text || html, MAX_BODY_LENGTH),
      effect: 'write',
      data: to.map((key) => ({ mode: 'insert', table: null, key })),
    };
  }
}
