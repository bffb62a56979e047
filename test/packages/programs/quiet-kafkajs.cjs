// KafkaJS checks its queue of requests every millisecond, even if the queue is empty. That would
// take most of the time of a run with several clients. `kafka-tour.cjs` runs KafkaJS unchanged.
const { prototype } = require('kafkajs/src/network/requestQueue');

const { scheduleCheckPendingRequests } = prototype;
prototype.scheduleCheckPendingRequests = function () {
  if (this.pending.length > 0) scheduleCheckPendingRequests.call(this);
};

module.exports = require('kafkajs');
