#include "shared/api/asked_value.h"

#include "shared/core/person_text.h"
#include "shared/core/wording.h"

namespace sb::api {

using namespace Qt::StringLiterals;

namespace {

QString supplierOf(const AskedValue &value)
{
    return value.isByLink() ? u"someone with a link"_s : core::personText(value.name, value.email);
}

} // namespace

QStringList askedValueLines(const AskedValues &values, bool isPending)
{
    QStringList lines;
    for (const AskedValue &value : values) {
        const QString missing = isPending ? u"waiting for"_s : u"not entered by"_s;
        lines.append(u"%1: %2 %3"_s.arg(value.keyName, value.enteredAt ? u"entered by"_s : missing,
                                        supplierOf(value)));
    }
    return lines;
}

QString missingSuppliers(const AskedValues &values)
{
    QStringList suppliers;
    for (const AskedValue &value : values) {
        if (!value.enteredAt)
            suppliers.append(supplierOf(value));
    }
    suppliers.removeDuplicates();
    return suppliers.isEmpty() ? QString() : core::enumeration(suppliers);
}

QString destinationOf(const WantedValue &wanted)
{
    QString text = wanted.secretName;
    // Show all of these, because the requester chooses them, and the same path elsewhere is a
    // different secret.
    for (const auto &[title, name] : {std::pair(u"project"_s, wanted.projectName),
                                      std::pair(u"environment"_s, wanted.environment)}) {
        if (!name.isEmpty())
            text += u", %1 %2"_s.arg(title, core::quoted(name));
    }
    return text;
}

} // namespace sb::api
