import type { Broker } from './broker.ts';
import { parseExchangeType } from './declarations.ts';
import { REPLY_TO } from './direct-replies.ts';
import { AmqpError, notImplemented } from './errors.ts';
import { encodeArguments } from './header-matching.ts';
import { on, rejectArguments, type MethodHandler } from './method-handlers.ts';
import * as methods from './methods.ts';
import type { Method } from './methods.ts';
import type { Queue } from './queue.ts';
import { parseQueueSettings, readText } from './queue-settings.ts';

export interface TopologyDeps {
  readonly broker: Broker;
  /** Identifies the connection, which owns exclusive queues. */
  readonly user: object;
  send<V>(method: Method<V>, values: V): void;
  /** Generates a server-assigned queue name or consumer tag. */
  newName(prefix: string): string;
}

/** Handles the methods of one channel that declare, bind and delete exchanges and queues. */
export class TopologyMethods {
  readonly handlers: readonly MethodHandler[];
  readonly #deps: TopologyDeps;
  readonly #broker: Broker;
  /** The most recently declared queue, to which an empty queue name refers. */
  #latestQueue = '';

  constructor(deps: TopologyDeps) {
    this.#deps = deps;
    this.#broker = deps.broker;
    this.handlers = [...this.#exchangeMethods(), ...this.#queueMethods()];
  }

  queue(name: string): Queue {
    return this.#broker.queue(name === '' ? this.#latestQueue : name, this.#deps.user);
  }

  #exchangeMethods(): MethodHandler[] {
    const { exchange } = methods;
    return [
      on(exchange.declare, ({ name, type, is, with: with_ }) => {
        rejectArguments(with_, 'alternate-exchange');
        if (is.passive) this.#broker.exchange(name);
        else
          this.#broker.declareExchange({
            name,
            type: parseExchangeType(type),
            isDurable: is.durable,
            isAutoDelete: is.autoDelete,
            isInternal: is.internal,
            alternate: readText(with_, 'alternate-exchange'),
          });
        this.#reply(is, exchange.declareOk, {});
      }),
      on(exchange.delete, ({ name, is }) => {
        this.#broker.deleteExchange(name, is.ifUnused);
        this.#reply(is, exchange.deleteOk, {});
      }),
      on(exchange.bind, ({ source, destination: name, key, is, with: with_ }) => {
        this.#broker.bind({
          exchange: source,
          key,
          to: 'exchange',
          name,
          arguments: encodeArguments(with_),
        });
        this.#reply(is, exchange.bindOk, {});
      }),
      on(exchange.unbind, ({ source, destination: name, key, is, with: with_ }) => {
        this.#broker.unbind({
          exchange: source,
          key,
          to: 'exchange',
          name,
          arguments: encodeArguments(with_),
        });
        this.#reply(is, exchange.unbindOk, {});
      }),
    ];
  }

  #queueMethods(): MethodHandler[] {
    const { queue } = methods;
    return [
      on(queue.declare, ({ name, is, with: with_ }) => {
        if (name === REPLY_TO) {
          this.#reply(is, queue.declareOk, { name, messages: 0, consumers: 1 });
          return;
        }
        const hasName = name !== '';
        const selected = hasName ? name : this.#deps.newName('amq.gen-');
        const declared =
          is.passive || name.startsWith(`${REPLY_TO}.`)
            ? this.queue(name)
            : this.#broker.declareQueue(
                parseQueueSettings(selected, is, with_),
                this.#deps.user,
                hasName,
              );
        declared.markUsed();
        this.#latestQueue = declared.settings.name;
        const { length: messages, consumers } = declared;
        this.#reply(is, queue.declareOk, { name: this.#latestQueue, messages, consumers });
      }),
      on(queue.bind, ({ name, exchange, key, is, with: with_ }) => {
        const { settings } = this.queue(name);
        this.#broker.bind({
          exchange,
          key,
          to: 'queue',
          name: settings.name,
          arguments: encodeArguments(with_),
        });
        this.#reply(is, queue.bindOk, {});
      }),
      on(queue.unbind, ({ name, exchange, key, with: with_ }) => {
        const { settings } = this.queue(name);
        this.#broker.unbind({
          exchange,
          key,
          to: 'queue',
          name: settings.name,
          arguments: encodeArguments(with_),
        });
        this.#deps.send(queue.unbindOk, {});
      }),
      on(queue.purge, ({ name, is }) => {
        this.#reply(is, queue.purgeOk, { messages: this.queue(name).purge() });
      }),
      on(queue.delete, ({ name, is }) => {
        const known = this.#broker.queues.has(name || this.#latestQueue);
        const target = known ? this.queue(name) : null;
        if (target?.settings.isQuorum === true && (is.ifUnused || is.ifEmpty))
          throw notImplemented(
            `cannot delete queue '${name}' in vhost '/'. queue.delete operations with if-${is.ifUnused ? 'unused' : 'empty'} flag set are not supported by quorum queues`,
          );
        if (target !== null && is.ifUnused && target.consumers > 0)
          throw new AmqpError('PRECONDITION_FAILED', `queue '${name}' in vhost '/' in use`);
        if (target !== null && is.ifEmpty && target.length > 0)
          throw new AmqpError('PRECONDITION_FAILED', `queue '${name}' in vhost '/' not empty`);
        const messages = target === null ? 0 : this.#broker.deleteQueue(target);
        this.#reply(is, queue.deleteOk, { messages });
      }),
    ];
  }

  #reply<V>({ nowait }: { readonly nowait: boolean }, method: Method<V>, values: V): void {
    if (!nowait) this.#deps.send(method, values);
  }
}
