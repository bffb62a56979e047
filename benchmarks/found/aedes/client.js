import assert from 'node:assert/strict';
import { setTimeout as sleep } from 'node:timers/promises';
import mqtt from 'mqtt';

/** Publishes with QoS 1 while the subscriber, which has a persistent session, is offline. */
export async function publishAndReceive(url, afterPublish = () => sleep(3000)) {
  const session = { clientId: 'subscriber', clean: false };
  const first = await mqtt.connectAsync(url, session);
  await first.subscribeAsync('orders', { qos: 1 });
  await first.endAsync();
  await sleep(1000);

  const publisher = await mqtt.connectAsync(url);
  publisher.on('error', () => undefined);
  await publisher.publishAsync('orders', 'order-17', { qos: 1 });
  await afterPublish();

  const received = [];
  const second = mqtt.connect(url, session).on('message', (_topic, text) => received.push(text));
  await sleep(10_000);
  assert.ok(second.connected, 'the subscriber could not reconnect');
  await Promise.all([publisher.endAsync(), second.endAsync()]);
  return received.length > 0 ? null : 'the broker sent PUBACK, but never delivered the message';
}

export async function client({ wait }) {
  await wait('1s');
  const symptom = await publishAndReceive('mqtt://broker');
  assert.ok(symptom === null, symptom);
}
