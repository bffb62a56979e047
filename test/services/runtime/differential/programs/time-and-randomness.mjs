import crypto from 'node:crypto';

import { attempt, print } from '../support/helpers.mjs';

/** Whether `read` gives the value for the current time; a second may end between two readings. */
function agrees(read, fromDate) {
  const [before, value, after] = [fromDate(new Date()), read(), fromDate(new Date())];
  return value === before || value === after;
}

const format = new Intl.DateTimeFormat('en-US', { dateStyle: 'short', timeStyle: 'medium' });
print('format', agrees(format.format, format.format));
const formatParts = (date) => JSON.stringify(format.formatToParts(date));
print('formatToParts', agrees(formatParts, formatParts));
print(format.format(0), [86_400_000].map(format.format));

const isNow = (ms) => Math.abs(ms - Date.now()) < 1_000;
if (typeof Temporal !== 'undefined') {
  const { Now } = Temporal;
  print(isNow(Now.instant().epochMilliseconds), Now.timeZoneId());
  print(isNow(Now.zonedDateTimeISO('Asia/Tokyo').epochMilliseconds));
  const today = (date) => date.toISOString().slice(0, 10);
  print(agrees(() => String(Now.plainDateISO()), today));
}
if (crypto.randomUUIDv7 !== undefined) {
  const id = crypto.randomUUIDv7();
  print(/^.{8}-.{4}-7.{3}-[89ab].{3}-.{12}$/.test(id), id === crypto.randomUUIDv7());
  print(isNow(Number.parseInt(id.replace('-', '').slice(0, 12), 16)));
}
print([...crypto.randomFillSync(new BigUint64Array(3), 1, 1)].map((value) => value > 255n));
for (const curve of ['prime256v1', 'secp521r1', 'secp256k1']) {
  const [one, other] = [crypto.createECDH(curve), crypto.createECDH(curve)];
  const keys = [one.generateKeys(), other.generateKeys()];
  print(curve, keys[0].length, one.computeSecret(keys[1]).equals(other.computeSecret(keys[0])));
}
print(await attempt(() => crypto.randomInt(5, 5)), await attempt(() => crypto.randomInt(1.5)));
print(await attempt(() => crypto.randomFillSync(Buffer.alloc(4), 2, 9)));
print(await attempt(() => crypto.getRandomValues(new Uint8Array(70_000))));
