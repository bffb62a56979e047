export default 'mounted';
