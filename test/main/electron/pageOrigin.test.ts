import { expect, it } from 'vitest';
import { pageOrigin } from '../../../src/main/electron/pageOrigin';

const withUrl = (url: string) => ({ ELECTRON_RENDERER_URL: url });

it('the page’s origin is the development server only in an unpackaged app', () => {
  expect(pageOrigin(false, withUrl('http://localhost:5173/'))).toBe('http://localhost:5173');
  expect(pageOrigin(false, withUrl('http://[::1]:5173'))).toBe('http://[::1]:5173');
  expect(pageOrigin(true, withUrl('http://localhost:5173'))).toBe('app://lab');
  expect(pageOrigin(false, {})).toBe('app://lab');
});

it.each(['http://example.test', 'http://localhost.example.test', 'file:///index.html', '5173'])(
  'pageOrigin refuses %s',
  (url) => {
    expect(() => pageOrigin(false, withUrl(url))).toThrow('must be a loopback address');
  },
);
