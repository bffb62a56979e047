const { Server, ServerCredentials } = require('@grpc/grpc-js');
const log = require('../job-log.cjs');

const server = new Server();
server.addService(require('./service.cjs'), {
  follow(call) {
    const send = (job) => call.write(job);
    log.list().forEach(send);
    log.on('job', send);
    call.on('cancelled', () => log.off('job', send));
  },
});
server.bindAsync('0.0.0.0:50051', ServerCredentials.createInsecure(), () => server.start());

require('../serve.cjs')({ 'POST /jobs': (job) => log.add(job) }, () => server.forceShutdown());
