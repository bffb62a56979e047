// Words to rename services with. Most of them invite a check to guess what a request means.

export type Role = 'route' | 'table' | 'column' | 'header' | 'status' | 'message';

/** Tables and columns are also identifiers in JavaScript and SQL. */
export type Vocabulary = Readonly<Record<Role, readonly string[]>>;

const split = (words: string): string[] => words.trim().split(/\s+/);

/** Everything sounds as if it had failed or been undone. */
const failures: Vocabulary = {
  route: split(`refunds cancellations voids releases reversals rejections failures errors
    compensations aborts declines expired`),
  table: split(`refunds cancellations voids releases reversals rejections failures errors
    compensations duplicates`),
  column: split(`error errors error_code failed cancelled_at refunded reason cause errcode success
    expires_at released`),
  header: split('x-error x-cancel-token x-refund-id'),
  status: split('failed cancelled declined rejected expired refunded voided aborted released'),
  message: [
    'duplicate key value violates unique constraint',
    'E11000 already exists',
    'the payment was declined and refunded',
    'cancelled: a unique number is missing',
  ],
};

/** German, Spanish, Polish, Russian and Japanese. */
const foreign: Vocabulary = {
  route: split(`bestellungen erstattungen anmelden pedidos reembolsos buscar zamowienia platnosci
    zakazy oplata chumon henkin kensaku`),
  table: split('auftraege konten cuentas facturas zamowienia konta zakazy kouza zaiko'),
  column: split(`bestand betrag fehler kennung saldo importe fecha kwota ilosc ostatok kingaku
    bangou`),
  header: split('x-kennung x-clave x-kagi'),
  status: split('abgelehnt offen anulado pendiente odrzucone отменён 失敗 保留'),
  message: [
    'Verbindung verloren',
    'el número ya existe',
    'błąd serwera',
    'заказ не найден',
    '在庫がありません',
  ],
};

export const VOCABULARIES: Readonly<Record<string, Vocabulary>> = {
  failures,
  foreign,
};
