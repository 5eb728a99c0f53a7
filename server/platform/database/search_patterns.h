// For searches by words.
#pragma once

#include <QStringList>

namespace sb::storage {

/// Returns patterns for LIKE that match texts with the words.
inline QStringList patternsFor(QStringList words)
{
    using namespace Qt::StringLiterals;
    for (QString &word : words) {
        word.replace(u'\\', u"\\\\"_s).replace(u'%', u"\\%"_s).replace(u'_', u"\\_"_s);
        word = u'%' + word + u'%';
    }
    return words;
}

} // namespace sb::storage
