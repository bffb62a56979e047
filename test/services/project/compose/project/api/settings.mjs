export default 'built';
