import { basename, dirname, isAbsolute, join, posix, relative, resolve, sep } from 'node:path';

import type { Container } from './container.ts';
import type { PathSource } from './dockerfile.ts';
import type { ComposeMount } from './mounts.ts';
import { getKind } from '../files/index.ts';
import { toPosixPath } from '../../../util/index.ts';

/** A word that may be a path: it has a slash or the extension of a script. */
const PATH = /(?<=^|[\s='"])(?:[\w.@-]*\/[\w.@/-]+|[\w.-]+\.(?:[cm]?[jt]s|sh))(?=$|[\s'";&|])/g;

function isWithin(folder: string, path: string): boolean {
  return !/^\.\.(\/|$)/.test(posix.relative(toPosixPath(folder), toPosixPath(path)));
}

/** Maps paths in a container to the project files that its image and bind mounts come from. */
export class ContainerPaths {
  /** The directory of the project that corresponds to the container's working directory. */
  readonly cwd: string;
  /** The outermost directory of the container whose layout is that of the project. */
  readonly root: { readonly container: string; readonly host: string };
  readonly #workdir: string;
  readonly #projectFolders: readonly string[];
  readonly #sources: readonly PathSource[];

  constructor(container: Container, mounts: readonly ComposeMount[]) {
    const { workdir, context, image, value } = container;
    const binds = mounts
      .filter(({ kind }) => kind === 'bind')
      .sort((a, b) => b.target.length - a.target.length);
    const bound = binds.map(({ source, target }): PathSource => {
      return (path) => (isWithin(target, path) ? [join(source, posix.relative(target, path))] : []);
    });
    this.#workdir = workdir;
    this.#projectFolders = [process.cwd(), value.folder, ...(context === null ? [] : [context])];
    this.#sources = [...bound, ...image.sources];
    this.cwd = resolve(this.#findCwd(context ?? value.folder));
    const limits = [context, value.folder, ...binds.map(({ source }) => source)];
    let [inContainer, onHost] = [workdir, this.cwd];
    while (
      posix.basename(inContainer) === basename(onHost) &&
      posix.dirname(inContainer) !== '/' &&
      !limits.includes(onHost)
    )
      [inContainer, onHost] = [posix.dirname(inContainer), dirname(onHost)];
    this.root = { container: inContainer, host: onHost };
  }

  #findCwd(fallback: string): string {
    const manifest = this.#findExisting(posix.join(this.#workdir, 'package.json'));
    if (manifest !== undefined) return dirname(manifest);
    // A build step may have assembled the directory: /app/apps/api then stands for apps/api.
    const names = this.#workdir.split('/');
    const suffixes = names.slice(2).map((_, at) => join(fallback, ...names.slice(at + 2)));
    const candidates = [...this.#listCandidates(this.#workdir), ...suffixes];
    return candidates.find((path) => getKind(path) === 'folder') ?? fallback;
  }

  #listCandidates(path: string): string[] {
    return this.#sources.flatMap((find) => find(path));
  }

  #findExisting(path: string): string | undefined {
    return this.#listCandidates(path).find((candidate) => getKind(candidate) !== null);
  }

  isProjectPath(path: string): boolean {
    return isAbsolute(path) && this.#projectFolders.some((folder) => isWithin(folder, path));
  }

  /** Returns the project file that the image has installed as a command, if there is one. */
  findExecutable(name: string): string | undefined {
    if (name.includes('/')) return undefined;
    return ['/usr/local/bin', '/usr/bin', '/bin']
      .map((folder) => this.#findExisting(`${folder}/${name}`))
      .find((file) => file !== undefined);
  }

  /** Returns where the simulated process, which runs in `cwd`, sees a path of the container. */
  toSimulated(path: string): string {
    const { container, host } = this.root;
    const isInProject = container !== '/' && isWithin(container, path);
    return isInProject ? join(host, posix.relative(container, path)) : path;
  }

  /** Rewrites the paths in an argument or a shell script so that they lead to project files. */
  rewrite(text: string): string {
    const changesFolder = /(^|[\s;&])cd\s/.test(text);
    return text.replaceAll(PATH, (written) => {
      const isAbsolute = written.startsWith('/');
      if (!isAbsolute && changesFolder) return written;
      const path = posix.resolve(this.#workdir, written);
      const isScript = /\.[cm]?js$/.test(path);
      // Node.js adds the extension, and a compiled script may not have been built yet.
      const found =
        this.#findExisting(path) ??
        this.#findExisting(`${path}.js`)?.slice(0, -'.js'.length) ??
        (isScript ? this.#listCandidates(path)[0] : undefined) ??
        (isAbsolute ? this.toSimulated(path) : resolve(this.cwd, written));
      if (found === resolve(this.cwd, written)) return written;
      return changesFolder
        ? toPosixPath(found)
        : `./${relative(this.cwd, found).replaceAll(sep, '/')}`.replace(/^\.\/\.\./, '..');
    });
  }
}
