// Accepts orders over gRPC and numbers them.
const grpc = require('@grpc/grpc-js');
const { loadSync } = require('@grpc/proto-loader');

const { shop } = grpc.loadPackageDefinition(loadSync(`${__dirname}/shop.proto`));
let orders = 0;

const server = new grpc.Server();
server.addService(shop.Shop.service, {
  order({ request: { name, count }, metadata }, answer) {
    if (name === 'nothing') {
      answer({ code: grpc.status.NOT_FOUND, details: 'there is no such item' });
      return;
    }
    orders += 1;
    const seller = new grpc.Metadata();
    seller.set('seller', 'one');
    answer(null, { text: `${count} ${name} for ${metadata.get('buyer')}`, number: orders }, seller);
  },
  watch(call) {
    let news = 0;
    const timer = setInterval(() => {
      news += 1;
      if (news <= 3) call.write({ text: `news ${news}` });
      else {
        clearInterval(timer);
        call.end();
      }
    }, 10);
  },
  sleep(_call, answer) {
    setTimeout(() => answer(null, { text: 'late' }), 500);
  },
});
server.bindAsync('0.0.0.0:50051', grpc.ServerCredentials.createInsecure(), (error) => {
  if (error) throw error;
});
