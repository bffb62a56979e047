/** Whether it is a plain object with a field of one of these names. */
export function isConstant(object: object, names: readonly string[]): boolean {
  for (let index = 0; index < names.length; index += 1)
    if (names[index]! in object) return Object.getPrototypeOf(object) === Object.prototype;
  return false;
}
