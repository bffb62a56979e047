const hosts = (code) => new Function(`return ${code}`)();

const { constructor: HostDate } = new Date();
console.log(new HostDate().toISOString(), hosts('new Date()').toISOString(), hosts('Date.now()'));
hosts('setTimeout')(() => {
  console.log('later', hosts('performance').now());
}, 500);
