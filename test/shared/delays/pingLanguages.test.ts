import { describe, expect, it } from 'vitest';
import { decodeText } from '../../../src/shared/basics/decodeText';
import { readDelayFile } from '../../../src/shared/delays/delayFile';

/** Encodes text by inverting the decoder, since `TextEncoder` writes only UTF-8. */
function encoded(text: string, encoding: string): Uint8Array {
  if (encoding === 'utf-16le') return Buffer.from(`\ufeff${text}`, 'utf16le');
  const decoder = new TextDecoder(encoding);
  const codes = new Map<string, number[]>();
  for (let code = 0xffff; code > 0; code--) {
    const bytes = code > 0xff ? [code >> 8, code & 0xff] : [code];
    codes.set(decoder.decode(Uint8Array.from(bytes)), bytes);
  }
  return Uint8Array.from(Array.from(text).flatMap((character) => codes.get(character) ?? []));
}

function expectPings(text: string, samplesMs: readonly number[], lost: string): void {
  const { delay, readAs } = readDelayFile(text, 'latency', undefined, true);
  expect(delay).toEqual({ kind: 'empirical', samplesMs });
  expect(readAs).toContain(lost);
}

// prettier-ignore
describe.each([
  ['Russian', 'ibm866', 'Ответ от HOST: ', 'число байт=32 ', 'время=24мс', 'время<1мс', 'Превышен интервал ожидания для запроса.', 'Заданный узел недоступен.', 'Пакетов: отправлено = 5, получено = 3, потеряно = 2\r\n    (40% потерь)\r\n    Минимальное = 0мсек, Максимальное = 24 мсек, Среднее = 12 мсек'],
  ['Chinese', 'gbk', '来自 HOST 的回复: ', '字节=32 ', '时间=24ms', '时间<1ms', '请求超时。', '无法访问目标主机。', '数据包: 已发送 = 5，已接收 = 3，丢失 = 2 (40% 丢失)，\r\n    最短 = 0ms，最长 = 24ms，平均 = 12ms'],
  ['traditional Chinese', 'big5', '回覆自 HOST: ', '位元組=32 ', '時間=24ms', '時間<1ms', '要求等候逾時。', '目的地主機無法連線。', '封包: 已傳送 = 5，已收到 = 3, 已遺失 = 2 (40% 遺失)，'],
  ['Japanese', 'shift_jis', 'HOST からの応答: ', 'バイト数 =32 ', '時間 =24ms', '時間 <1ms', '要求がタイムアウトしました。', '宛先ホストに到達できません。', 'パケット数: 送信 = 5、受信 = 3、損失 = 2 (40% の損失)、'],
  ['Korean', 'euc-kr', 'HOST의 응답: ', '바이트=32 ', '시간=24ms', '시간<1ms', '요청 시간이 만료되었습니다.', '대상 호스트에 연결할 수 없습니다.', '패킷: 보냄 = 5, 받음 = 3, 손실 = 2 (40% 손실),'],
  ['French', 'utf-16le', 'Réponse de HOST : ', 'octets=32 ', 'temps=24 ms', 'temps<1ms', 'Délai d’attente de la demande dépassé.', 'Impossible de joindre l’hôte de destination.', 'Paquets : envoyés = 5, reçus = 3, perdus = 2 (perte 40%),'],
  ['Polish', 'utf-16le', 'Odpowiedź z HOST: ', 'bajtów=32 ', 'czas=24ms', 'czas<1 ms', 'Upłynął limit czasu żądania.', 'Host docelowy jest nieosiągalny.', 'Pakiety: Wysłane = 5, Odebrane = 3, Utracone = 2'],
])('ping on Windows in %s', (_, encoding, from, size, slow, fast, timeout, error, summary) => {
  const of = (host: string): string => from.replace('HOST', host);
  const reply = (time: string): string => `${of('192.0.2.7')}${size}${time} TTL=54`;
  const pings = [reply(fast), timeout, timeout, `${of('192.0.2.1')}${error}`, reply(slow)].join('\r\n');
  const overIpv6 = [of('2001:db8::7') + fast, timeout, of('2001:db8::7') + slow].join('\r\n');

  it.each([
    ['with a summary', `${pings}\r\n\r\n    ${summary}\r\n`, '3 of 5 lost (60.0%)'],
    ['without a summary', pings, '3 of 5 lost (60.0%, counted'],
    ['over IPv6', overIpv6, '1 of 3 lost'],
  ])(`is read %s, as UTF-8 and as ${encoding}`, (_how, text, lost) => {
    expectPings(text, [1, 24], lost);
    expectPings(decodeText(encoded(text, encoding)), [1, 24], lost);
  });
});

it('a Spanish reply under 1 ms counts, although Windows cuts its unit short', () => {
  const reply = (time: string): string => `Respuesta desde 192.0.2.7: bytes=32 tiempo${time} TTL=64\n`;
  expectPings(`${reply('<1m')}Tiempo de espera agotado.\n${reply('=2ms')}`, [1, 2], '1 of 3 lost');
});

it('a remark around the replies is not a lost ping', () => {
  const text = 'Замер из офиса.\nОтвет от 192.0.2.7: число байт=32 время=24мс TTL=54\n\nВсё хорошо.';
  expect(readDelayFile(text, 'latency').facts).toEqual({ count: 1 });
});

// prettier-ignore
it.each([
  ['Chinese', 'icmp_seq=# ttl=64 时间=@ 毫秒', '重复!', '已发送 4 个包， 已接收 2 个包, 50% 包丢失, 耗时 3045 毫秒'],
  ['Japanese', 'icmp_seq=# ttl=64 時間=@ ミリ秒', '重複!', '送信パケット数 4, 受信パケット数 2, パケット損失 50%, 時間 3045ミリ秒'],
  ['Ukrainian', 'icmp_seq=# ttl=64 час=@ мс', 'ДУБЛЮВАННЯ!', 'Надіслано 4 пакетів, отримано 2, втрачено 50% пакетів, час 3045 мс'],
  ['Czech', 'pořadí=# TTL=64 čas=@ ms', 'DUPL!', '4 paketů odesláno, 2 přijato, 50% ztráta paketů, čas 3045 ms'],
  ['Turkish', 'icmp_seq=# ttl=64 zaman=@ ms', 'YİNELENEN!', '4 paket iletildi, 2 alındı, %50 paket kaybı, zaman 3045ms'],
])('ping on Linux is read in %s', (_, form, duplicate, summary) => {
  const reply = (number: string, ms: string): string => `64 192.0.2.7: ${form.replace('#', number).replace('@', ms)}`;
  const text = [reply('1', '0.680'), reply('2', '24'), `${reply('2', '30')} (${duplicate})`, summary].join('\n');
  expectPings(text, [0.68, 24], '2 of 4 lost (50.0%)');
});
