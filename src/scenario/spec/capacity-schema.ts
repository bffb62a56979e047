import { z } from 'zod';

import { count, duration, latency, nodeName, word } from './schema-values.ts';

const SERVICE = 'expected how long a message takes: 2ms, exponential, {list: [2ms, 5ms]}, or none';
const LINE = 'expected how many may wait: a whole number of 0 or more';
const serviceTime = z
  .union(
    [
      z.literal('none'),
      latency,
      z.strictObject({ list: z.array(duration).min(1, 'expected one duration at least') }),
    ],
    SERVICE,
  )
  .describe(
    'how long a message is worked on: as a latency; list: as recorded, one after the other; none: no time and no slot',
  );

const station = {
  slots: count.describe('how many messages are worked on at a time; default 1').optional(),
  service: serviceTime.optional(),
  messages: z
    .record(word, serviceTime)
    .describe('by message type, in place of `service`')
    .optional(),
  queue: z
    .int(LINE)
    .nonnegative(LINE)
    .describe('how many messages may wait, more are lost; default: any number')
    .optional(),
  discipline: z
    .enum(['fifo', 'lifo'])
    .describe('who goes first of those that wait: the oldest (default) or the newest')
    .optional(),
  maxWait: duration
    .describe('what has waited longer is thrown away when its turn comes; default: nothing is')
    .optional(),
};

export const capacitySchema = z
  .strictObject({
    ...station,
    nodes: z
      .record(
        nodeName,
        z.union(
          [z.literal('none'), z.strictObject(station)],
          'expected none, or what this node has of its own: {slots?, service?, queue?, ...}',
        ),
      )
      .describe('nodes with another capacity, or none; what they leave out is as above')
      .optional(),
  })
  .describe(
    'how much servers can do at a time; without it they answer at once, however much it is',
  );

export type CapacityEntry = z.infer<typeof capacitySchema>;
export type StationEntry = z.infer<z.ZodObject<typeof station>>;
export type ServiceEntry = z.infer<typeof serviceTime>;
