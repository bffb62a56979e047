export function installPackages(folder: string, ...flags: string[]): void;
