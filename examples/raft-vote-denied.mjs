import { extendProtocol } from 'splitbrain';

// hashicorp/raft#94: a voter refuses if its last term OR its last index is greater.
export const voteDenied = extendProtocol('raft', {
  name: 'vote-denied',
  subclass: (Raft) =>
    class extends Raft {
      isUpToDate(lastLogIndex, lastLogTerm) {
        return !(this.log.lastTerm > lastLogTerm || this.log.lastIndex > lastLogIndex);
      }
    },
});

export const scenarios = [
  { name: 'vote-denied', protocol: 'vote-denied', duration: '3s', faults: 'default' },
];
