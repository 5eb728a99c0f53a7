#include "shared/api/reveal_selection.h"

#include <QSet>

namespace sb::api {

using namespace Qt::StringLiterals;

void writeSelections(codec::JsonWriter &json, QStringView name,
                     std::span<const RevealSelection> selections)
{
    json.key(name).beginArray();
    for (const RevealSelection &selection : selections) {
        json.beginObject().field(u"id", selection.requestId);
        if (!selection.keys.isEmpty())
            json.field(u"keys", selection.keys);
        if (selection.isSealed)
            json.field(u"sealed", true);
        json.endObject();
    }
    json.endArray();
}

std::vector<RevealSelection> readSelections(codec::ObjectReader &reader, QStringView name)
{
    reader.require(name);
    const auto list = reader.array(name);
    if (!list)
        return {};
    std::vector<RevealSelection> selections;
    QSet<QUuid> ids;
    for (const codec::JsonNode &element : list->elements()) {
        if (!element.isObject()) {
            reader.fault(element.pointer(), u"must be an object"_s);
            continue;
        }
        codec::ObjectReader item(element, reader.strictness());
        RevealSelection selection{.requestId = item.requiredUuid(u"id"),
                                  .keys = item.textList(u"keys").value_or(QStringList()),
                                  .isSealed = item.boolean(u"sealed").value_or(false)};
        if (selection.keys.removeDuplicates() > 0)
            item.fault(item.pointerTo(u"keys"), u"must not contain duplicates"_s);
        if (const auto read = item.finish(); !read) {
            for (const core::ErrorDetail &detail : read.error().details)
                reader.fault(detail.pointer, detail.detail);
        } else if (ids.contains(selection.requestId)) {
            reader.fault(item.pointerTo(u"id"), u"is listed more than once"_s);
        }
        ids.insert(selection.requestId);
        selections.push_back(std::move(selection));
    }
    return selections;
}

} // namespace sb::api
