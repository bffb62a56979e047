export const LESSONS: Readonly<Record<string, string>> = {};
