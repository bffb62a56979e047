import { describe, expect, it } from 'vitest';

import { notification } from '../../../../src/protocols/messaging/notification/index.ts';
import { matchMessage } from '../../../message.ts';
import { complaintOf } from '../../complaint.ts';

/** Returns the error for a `config:` section as `key: reason; fix`. */
function complaint(input: Readonly<Record<string, unknown>>, servers = 3): string {
  return complaintOf(() => notification.parseConfig(input, servers));
}

const SHARED = { storage: 'shared', notifiers: 2, receivers: 2 };

describe('the notification configuration', () => {
  it('defaults to A, one notifier and one B', () => {
    expect(complaint({})).toBe('none');
    const { jitter, clockDrift, notifiers, receivers } = notification.parseConfig({}, 3);
    expect({ jitter, clockDrift, notifiers, receivers }).toEqual({
      jitter: 0.1,
      clockDrift: 0.1,
      notifiers: 1,
      receivers: 1,
    });
  });

  it('rejects invalid values', () => {
    expect(complaint({ schedule: [] })).toEqual(matchMessage());
    expect(complaint({ schedule: ['0s', 'soon'] })).toEqual(matchMessage('"soon"'));
    expect(complaint({ schedule: ['0s', '-1s'] })).toEqual(matchMessage('"-1s"'));
    expect(complaint({ storage: 'paper' })).toMatch(/storage is "paper"/);
    expect(complaint({ receivers: 0 })).toMatch(/^receivers: receivers is 0.* from 1 to 4; write/);
    expect(complaint({ receivers: 5 })).toMatch(/from 1 to 4/);
    expect(complaint({ notifiers: 0 })).toMatch(/^notifiers: notifiers is 0.* from 1 to 3; write/);
    expect(complaint({ notifiers: 4 })).toMatch(/from 1 to 3/);
  });

  it.each([
    ['callTimeout', '200ms'],
    ['claimLease', '1s'],
    ['pollEvery', '20ms'],
    ['republish', '100ms'],
    ['operationTimeout', '4s'],
    ['attemptTimeout', '500ms'],
  ])('rejects a %s of 0s', (key, preset) => {
    expect(complaint({ [key]: '0s' })).toEqual(matchMessage(`${key}:`, '0s', preset));
  });

  it('rejects a schedule with a retry that has no delay', () => {
    expect(complaint({ schedule: ['15s', '0s'] })).toEqual(matchMessage('schedule:', 2, 1, '0s'));
    expect(complaint({ schedule: ['0s', '15s', '0s'] })).toEqual(matchMessage(3));
    expect(complaint({ schedule: ['0s'] })).toBe('none');
    expect(complaint({ schedule: ['0s', '15s', '15s', '5s'] })).toBe('none');
  });

  it.each(['jitter', 'clockDrift'])('rejects a %s that is not a fraction', (key) => {
    for (const value of [-0.1, 1, 2, '10%', Number.NaN])
      expect(complaint({ [key]: value })).toEqual(matchMessage(`${key}:`, 0, 1));
    expect(complaint({ [key]: 0 })).toBe('none');
  });

  it('rejects several notifiers with separate tables', () => {
    for (const storage of ['db', 'memory'])
      expect(complaint({ notifiers: 2, storage }, 4)).toEqual(
        matchMessage('notifiers:', 2, 'storage: shared'),
      );
    expect(complaint({ storage: 'shared' }, 4)).toBe('none');
  });

  it('rejects a lease that may expire during a call, allowing for clock drift', () => {
    const shared = { ...SHARED, callTimeout: '200ms' };
    expect(complaint({ ...shared, claimLease: '200ms' }, 6)).toEqual(
      matchMessage('claimLease:', '200ms', '246ms', 'callTimeout'),
    );
    expect(complaint({ ...shared, claimLease: '240ms' }, 6)).toMatch(/^claimLease/);
    expect(complaint({ ...shared, claimLease: '246ms' }, 6)).toBe('none');
    expect(complaint({ ...shared, claimLease: '210ms', clockDrift: 0 }, 6)).toBe('none');
  });

  it('rejects a wrong number of servers and lists their roles', () => {
    expect(complaint({}, 2)).toEqual(matchMessage('topology:', 'notification', 3, 2, 'A', 'B'));
    expect(complaint(SHARED, 3)).toEqual(matchMessage(6, 3, 2));
    expect(complaint({ receivers: 3 }, 5)).toBe('none');
  });
});
