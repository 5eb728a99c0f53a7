#include "console/texts/store_type.h"

#include "console/style/tr.h"

namespace sb::console {

QString storeTypeName(QStringView type)
{
    const std::pair<QStringView, QString> names[] = {{u"vault", tr("Vault")},
                                                     {u"aws-sm", tr("AWS Secrets Manager")},
                                                     {u"kubernetes", tr("Kubernetes")},
                                                     {u"file", tr("Files")},
                                                     {u"azure-kv", tr("Azure Key Vault")},
                                                     {u"gcp-sm", tr("Google Secret Manager")}};
    for (const auto &[word, name] : names) {
        if (word == type)
            return name;
    }
    return type.toString();
}

} // namespace sb::console
