// Publishes a reading every second.
const assert = require('node:assert');
const mqtt = require('mqtt');

const KEEP_ALIVE_SECONDS = 10;

const client = mqtt.connect('mqtt://broker', { keepalive: KEEP_ALIVE_SECONDS });
client.on('error', require('../../common/log-error.cjs'));

// Counting readings, and not reading a clock, leaves out the time in which this process is paused.
let silentSeconds = 0;
client.on('packetreceive', () => (silentSeconds = 0));

setInterval(() => {
  if (!client.connected) return;
  assert.ok(
    silentSeconds <= 2 * KEEP_ALIVE_SECONDS,
    'still connected after two keep-alive intervals without a packet',
  );
  silentSeconds += 1;
  client.publish('temperature', '21', { qos: 1 });
}, 1000);

require('../../common/shutdown.cjs')(() => new Promise((resolve) => client.end(resolve)));
