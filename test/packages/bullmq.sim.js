// Runs unmodified BullMQ 6.7.12, a Redis-backed job queue. A worker renews a job's lock only while
// its event loop is running. If a handler blocks the loop for longer than `lockDuration`, another
// worker runs the same job. Reported as https://github.com/taskforcesh/bullmq/issues/3183, and
// explained under "Stalled jobs" in BullMQ's documentation.
import { simulation } from 'splitbrain';
import { http, redis } from 'splitbrain/services';

const TO = ['ann', 'bob', 'cleo'];

function mailsWith(name, lockMs) {
  const sent = [];
  const post = http({
    'POST /mails': ({ body }) => {
      sent.push(body);
      return { status: 201 };
    },
  });
  return simulation({
    name,
    services: {
      redis: redis(),
      desk: { entry: new URL('bullmq/desk.cjs', import.meta.url) },
      worker: {
        entry: new URL('bullmq/worker.cjs', import.meta.url),
        replicas: 2,
        env: { LOCK_MS: String(lockMs) },
      },
      post,
    },
    async client({ http, wait }) {
      for (const to of TO) {
        await wait('500ms');
        await http.post('desk', '/mails', to);
      }
    },
    duration: '8s',
    always: () => {
      sent.length = 0;
      return {
        'no mail is sent twice': () => {
          const twice = sent.find((to, index) => sent.indexOf(to) !== index);
          return twice === undefined || `${twice} got the mail twice`;
        },
      };
    },
  });
}

/** The handler blocks for 1.5 s, which exceeds this lock duration. */
export const bullmq = mailsWith('bullmq', 1_000);
export const longer = mailsWith('bullmq-longer-lock', 30_000);
