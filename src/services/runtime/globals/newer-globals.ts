import type { Clocks } from './clocks.ts';
import { withOverrides } from '../built-ins/with-overrides.ts';
import { CPU_COUNT } from '../built-ins/os.ts';

/** The part of Temporal that is used here; TypeScript has no types for it yet. */
interface Temporal {
  readonly Now: object;
  readonly Instant: {
    fromEpochMilliseconds(ms: number): {
      toZonedDateTimeISO(
        zone: unknown,
      ): Record<'toPlainDateTime' | 'toPlainDate' | 'toPlainTime', () => unknown>;
    };
  };
}

const hostTemporal = Reflect.get(globalThis, 'Temporal') as Temporal | undefined;
const hostNavigator = Reflect.get(globalThis, 'navigator') as { userAgent: string } | undefined;

/** The globals of newer Node.js releases that would describe the host or read its clock. */
export function createNewerGlobals(clocks: Clocks): Record<string, unknown> {
  return {
    ...(hostTemporal && { Temporal: createTemporal(hostTemporal, clocks) }),
    ...(hostNavigator && { navigator: createNavigator(hostNavigator.userAgent) }),
  };
}

function createTemporal(host: Temporal, { nowMs }: Clocks): Temporal {
  const instant = () => host.Instant.fromEpochMilliseconds(nowMs());
  const zonedDateTimeISO = (zone: unknown = 'UTC') => instant().toZonedDateTimeISO(zone);
  const Now = withOverrides(host.Now, {
    instant,
    zonedDateTimeISO,
    timeZoneId: () => 'UTC',
    plainDateTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDateTime(),
    plainDateISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainDate(),
    plainTimeISO: (zone?: unknown) => zonedDateTimeISO(zone).toPlainTime(),
  });
  return withOverrides(host, { Now });
}

function createNavigator(userAgent: string): object {
  return {
    userAgent,
    hardwareConcurrency: CPU_COUNT,
    language: 'en-US',
    languages: Object.freeze(['en-US']),
    platform: 'Linux x86_64',
    [Symbol.toStringTag]: 'Navigator',
  };
}
