#include "agent/vault/vault_database_error.h"

#include <QRegularExpression>

namespace sb::agent {

using namespace Qt::StringLiterals;

QString withoutQuotedSql(const QString &error)
{
    constexpr qsizetype maxLength = 1000;
    // The `kept` group matches quoted text that is known to be a name. Such a name can't be one of
    // Vault's passwords, which contain uppercase letters. Any other match may be the start of a
    // statement.
    static const QRegularExpression quotation(
        uR"re((?<kept>(?i:\b(?:role|relation|schema|database|table|user|procedure|parameter) )["'][a-z0-9_.-]+["'](?:@'[\w.%:-]+')?)re"
        uR"re(|["'][\w.-]+["'] is (?:not an allowed role|too long for user name))re"
        uR"re(|failed to connect to `(?:(?:host|user|database)=[\w./:-]* ?)+`)re"
        uR"re(|(?:es|do|ca|is|ld)n't\b|password authentication|using password: (?:YES|NO)\b))re"
        uR"re(|["'`‘’“”„«»]|\$\w*\$|(?i:\b(?:identified|password)\b))re"_s);
    static const QRegularExpression sqlState(uR"( \(SQLSTATE [0-9A-Z]{5}\))"_s);
    static const QRegularExpression countOfErrors(uR"(\A1 error occurred: \* )"_s);

    QString text = error.left(maxLength).simplified().remove(countOfErrors);
    for (const QRegularExpressionMatch &match : quotation.globalMatch(text)) {
        if (!match.hasCaptured(u"kept"))
            return text.first(match.capturedStart()) + u'…' + sqlState.match(text).captured();
    }
    return text;
}

bool isDatabaseUnreachable(const QString &error)
{
    // MySQL's error 1040 is "too many connections". We don't match a refused login, because MySQL
    // uses the same error for a refused GRANT, which happens after the user was created.
    static const QRegularExpression unreachable(
        uR"(\bdial (?:tcp|unix)\b|failed to connect to|unable to (?:start transaction|get connection)|error verifying|\AError 1040\b)"_s);
    return error.contains(unreachable) && !error.contains("failed to execute"_L1);
}

} // namespace sb::agent
