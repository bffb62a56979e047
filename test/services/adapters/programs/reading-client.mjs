export const client = ({ http }) => ({
  read: async () => void (await http.get('store', '/')),
});
