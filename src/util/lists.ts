/** Appends `item` unless the list contains it. */
export function addUnique<T>(list: T[], item: T): void {
  if (!list.includes(item)) list.push(item);
}

/** Removes the first occurrence of `item`. Returns false if there is none. */
export function removeItem<T>(list: T[], item: T): boolean {
  const index = list.indexOf(item);
  if (index >= 0) list.splice(index, 1);
  return index >= 0;
}
