import { setAudience } from '../../src/shared/basics/audience';

setAudience('window');
