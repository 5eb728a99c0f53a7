#include "shared/checks/plain_settings.h"

#include "shared/api/key_forms.h"
#include "shared/api/store_rules.h"
#include "shared/api/typed_value.h"
#include "shared/codec/value_hints.h"

#include <algorithm>
#include <utility>

#include <QRegularExpression>
#include <QStringDecoder>

namespace sb::checks {

using namespace Qt::StringLiterals;

namespace {

bool containsCredential(const QString &text)
{
    static const QRegularExpression credential(
        // A PEM block, even if an editor has replaced its hyphens with dashes.
        uR"([-–—]{2}(BEGIN|END) )"
        // `scheme://user:password@`, where JSON may escape the slashes. A password can contain an
        // unescaped slash too, but digits before a slash are a port.
        uR"(|:(\\?/){2}[^\s/:]*:(?!\d+\\?/)[^\s"]+@)"
        // A password in a parameter, as in JDBC.
        uR"(|[?&;]\w*(?i:password|passwd|pwd)=[^\s&;])"_s);
    return text.contains(credential);
}

} // namespace

bool isListedKey(const QStringList &plainKeys, const QString &key, const QString &secretRef,
                 bool isOneValue)
{
    const bool isValueKey = key == api::keyOfPlainSecret;
    if (!isOneValue)
        return !isValueKey && plainKeys.contains(key);
    return isValueKey &&
           std::ranges::contains(plainKeys, api::upperCaseForm(secretRef.section(u'/', -1)),
                                 api::upperCaseForm);
}

std::optional<api::PlainValue> plainValueOf(std::string_view bytes, api::ValueType type)
{
    std::optional<core::SecretBytes> json;
    if (!api::isString(type)) {
        json = api::nonStringJson(core::SecretBytes::copyOf(bytes));
        if (!json || api::typeOfJson(json->view()) != type)
            return std::nullopt;
        bytes = json->view();
    }
    if (std::cmp_greater(bytes.size(), api::maxPlainValueBytes) || !codec::isPlainText(bytes))
        return std::nullopt;
    // By default, Qt would drop a byte order mark, and two different values would look the same.
    QStringDecoder decode(QStringDecoder::Utf8, QStringDecoder::Flag::ConvertInitialBom);
    const QString text = decode(QByteArrayView(bytes));
    if (containsCredential(text))
        return std::nullopt;
    return api::PlainValue{.text = text, .type = type};
}

} // namespace sb::checks
