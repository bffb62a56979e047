import {
  BREAKER_NOTES,
  CACHE_NOTES,
  EJECTION_NOTES,
  REDELIVERY_NOTES,
  type PresetNote,
} from '../../resilience/preset-notes.ts';
import { SYSTEMS } from '../../protocols/replication/systems.ts';
import { PROTOCOLS } from '../../scenario/registry.ts';
import { SERVERS } from '../../services/servers/catalogue.ts';

/** Something that stands for a real system, and what of that is left out. */
interface Preset {
  /** As a file writes it. */
  readonly name: string;
  readonly says: string;
  readonly source?: string;
  readonly lacks: string;
}

export interface PresetGroup {
  readonly title: string;
  /** Where the names are written, in Markdown. */
  readonly where: string;
  readonly presets: readonly Preset[];
}

const noted = (notes: Readonly<Record<string, PresetNote>>): Preset[] =>
  Object.entries(notes).map(([name, note]) => ({ name, ...note }));

/** Every preset and every simulated server, for `list --presets` and the page of them. */
export const PRESET_GROUPS: readonly PresetGroup[] = [
  {
    title: 'Servers beside your services',
    where: 'under `services:` of a file (`cache: redis`), or from `splitbrain/services`',
    presets: Object.entries(SERVERS).map(([name, { says, lacks }]) => ({ name, says, lacks })),
  },
  {
    title: 'Stores that keep copies',
    where: '`protocol: replication`, `config: { system: redis }`',
    presets: SYSTEMS.map(({ name, says, source, lacks }) => ({ name, says, source, lacks })),
  },
  {
    title: 'Circuit breakers',
    where: '`breaker:` of `protocol: tiers` and of a `gateway`',
    presets: noted(BREAKER_NOTES),
  },
  {
    title: 'Balancers that leave out who fails',
    where: '`ejection:` of `protocol: tiers` and of a `gateway`',
    presets: noted(EJECTION_NOTES),
  },
  {
    title: 'Caches',
    where: '`cache: { like: spring }` of `protocol: tiers`',
    presets: noted(CACHE_NOTES),
  },
  {
    title: 'Queues whose consumer fails',
    where: '`redelivery:` of `protocol: tiers`',
    presets: noted(REDELIVERY_NOTES),
  },
  {
    title: 'Protocols that stand for a product',
    where: '`protocol:`',
    presets: Object.values(PROTOCOLS).flatMap(({ name, product }) =>
      product === undefined ? [] : [{ name, ...product }],
    ),
  },
];
