// Two requests read the same counter. The variant names the field that shows it, if one does.
import { createServer } from 'node:http';

import { send } from '../behaviour/redis.mjs';

const { VARIANT } = process.env;

async function createTicket() {
  if (VARIANT === 'fixed') return { id: await send('INCR last') };
  const next = (await send('GET last')) + 1;
  await send(`SET last ${next}`);
  return VARIANT === 'hidden' ? {} : { [VARIANT]: next };
}

createServer(async (_, response) => response.end(JSON.stringify(await createTicket()))).listen(
  3000,
);
