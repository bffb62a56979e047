import { z } from 'zod';

/** The long form of the `compose` option. Paths are relative to the working directory. */
export interface ComposeOptions {
  /**
   * A Compose file, or the directory that contains one. Its `compose.override.yaml` is read too.
   * `COMPOSE_FILE` replaces a directory or a file with a standard name.
   * @defaultValue the working directory
   */
  readonly file?: string | URL | undefined;
  /** The exact files to merge, in order, as with `docker compose -f a -f b`. */
  readonly files?: readonly (string | URL)[] | undefined;
  /** The profiles whose services are simulated in addition to those without one. */
  readonly profiles?: readonly string[] | undefined;
  /** Values for `${NAME}` in the files. They win over the shell's variables and over `.env`. */
  readonly env?: Readonly<Record<string, string | number | boolean>> | undefined;
  /** The file that provides values for `${NAME}`, in place of the `.env` next to the Compose file. */
  readonly envFile?: string | URL | undefined;
  /** Variables of the shell that every Node.js service receives, such as `['DEBUG', 'FEATURE_*']`. */
  readonly passEnv?: readonly string[] | undefined;
  /** The engine for PostgreSQL images. By default it is the installed server if there is one. */
  readonly postgres?: 'installed' | 'pglite' | undefined;
}

const PATH = 'expected a path';
const path = z.string(PATH).min(1, PATH);
const NAME = 'expected the name of a variable, such as DEBUG or FEATURE_*';

export const composeOptionsSchema = z.strictObject(
  {
    file: path
      .describe(
        'a Compose file, or its directory, relative to this file; its override file is read too',
      )
      .optional(),
    files: z.array(path).min(1).describe('the exact Compose files to merge, in order').optional(),
    profiles: z.array(z.string()).describe('the active profiles').optional(),
    env: z
      .record(z.string(), z.union([z.string(), z.number(), z.boolean()], 'expected text'))
      .describe("values for ${NAME} in the Compose files; they win over the shell's and .env")
      .optional(),
    envFile: path
      .describe('the file of values for ${NAME}; default: .env next to the Compose file')
      .optional(),
    passEnv: z
      .array(z.string(NAME).regex(/^[A-Za-z_][\w*]*$/, NAME))
      .describe('variables of the shell that every Node.js service receives; * is a wildcard')
      .optional(),
    postgres: z
      .enum(['installed', 'pglite'])
      .describe('the engine for PostgreSQL images; default: the installed server if there is one')
      .optional(),
  },
  'expected the path of a Compose file, or { file, profiles, env }',
);

export const composeSchema = z
  .union(
    [path, composeOptionsSchema],
    'expected the path of a Compose file, or { file, profiles, env }',
  )
  .describe(
    'a Docker Compose file whose services are simulated; `services` adds to them or changes them',
  );

/** Changes each path of the `compose` option of a scenario file. */
export function mapComposePaths(written: unknown, change: (path: string) => string): unknown {
  const convert = (value: unknown): unknown => (typeof value === 'string' ? change(value) : value);
  if (typeof written !== 'object' || written === null) return convert(written);
  const { file, files, envFile, ...rest } = written as Record<string, unknown>;
  return {
    ...((file !== undefined || files === undefined) && { file: convert(file ?? '.') }),
    ...(files !== undefined && { files: Array.isArray(files) ? files.map(convert) : files }),
    ...(envFile !== undefined && { envFile: convert(envFile) }),
    ...rest,
  };
}
