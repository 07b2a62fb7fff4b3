package io.echofield.swarmkit.api;

import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.RecordComponent;
import java.lang.reflect.Type;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * Converts between Java records and the JSON objects of answers. Thread-safe.
 *
 * <p>Each component is one field, in the same order: {@code leaseUntil} is {@code lease_until}. So
 * renaming or moving a component changes the released JSON. A component is a {@code String}, {@code
 * boolean}, {@code int}, {@code long}, {@code double}, {@code BigDecimal}, an enum, a record,
 * {@code Object} (any JSON value), or an {@code Optional}, {@code List} or {@code Map} of those. An
 * empty {@code Optional} is left out.
 *
 * <p>An enum constant is written in lower case. Each enum needs a constant {@code UNKNOWN}, to
 * which missing or unrecognised values are mapped.
 *
 * <p>A component whose name would be a keyword ends with an underscore: {@code default_}.
 *
 * <p>This class uses no annotations, because they would slow down the start of every command.
 */
public final class JsonRecords {
  /**
   * Marks a record whose fields are flattened into the enclosing JSON object. An optional inlined
   * record is present if any of its fields is present.
   */
  public interface Inlined {}

  /**
   * A record component. {@code valueClass} is the class of its value, without any enclosing {@code
   * Optional}.
   */
  private record Component(String name, Field field, Type type, Class<?> valueClass) {
    boolean isInlined() {
      return Inlined.class.isAssignableFrom(valueClass);
    }
  }

  private record Shape(List<Component> components, Constructor<?> constructor) {}

  private static final String UNKNOWN = "unknown";

  private static final ClassValue<Shape> SHAPES =
      new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
          try {
            return inspect(type);
          } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot inspect " + type, e);
          }
        }
      };

  private JsonRecords() {}

  /** Returns a record as a new JSON object, with objects and lists that the caller may change. */
  public static Row write(Record record) {
    Row row = new Row();
    for (Component component : SHAPES.get(record.getClass()).components()) {
      Object value;
      try {
        // Read the field directly: to invoke the accessor, the JVM would generate and keep a class.
        value = component.field().get(record);
      } catch (IllegalAccessException e) {
        throw new IllegalStateException("cannot read " + component.field(), e);
      }
      Object present = value instanceof Optional<?> optional ? optional.orElse(null) : value;
      if (present != null && component.isInlined()) {
        row.putAll(write((Record) present));
      } else if (present != null) {
        row.put(component.name(), toJson(present));
      }
    }
    return row;
  }

  private static Object toJson(Object value) {
    return switch (value) {
      case Record record -> write(record);
      case Enum<?> constant -> constant.name().toLowerCase(Locale.ROOT);
      case List<?> list -> {
        List<Object> elements = new ArrayList<>(list.size());
        list.forEach(element -> elements.add(toJson(element)));
        yield elements;
      }
      case Map<?, ?> map -> {
        Row fields = new Row();
        map.forEach((name, field) -> fields.put(toJson(name).toString(), toJson(field)));
        yield fields;
      }
      default -> value;
    };
  }

  /**
   * Reads a JSON object. The agent that wrote it may be older or newer, so unknown fields are
   * ignored, and a field that is missing or has another type is empty, zero or false.
   */
  public static <T extends Record> T read(Class<T> type, Map<?, ?> fields) {
    return type.cast(readRecord(type, fields));
  }

  private static Object readRecord(Class<?> type, Map<?, ?> fields) {
    Shape shape = SHAPES.get(type);
    List<Object> values = new ArrayList<>();
    for (Component component : shape.components()) {
      Object json = component.isInlined() ? fields : fields.get(component.name());
      values.add(readValue(component.type(), json));
    }
    try {
      return shape.constructor().newInstance(values.toArray());
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("cannot create " + type, e);
    }
  }

  /** Converts a JSON value to the given type. {@code json} is null if the field is missing. */
  private static Object readValue(Type type, Object json) {
    Class<?> raw = rawType(type);
    Map<?, ?> fields = json instanceof Map<?, ?> map ? map : Map.of();
    Number number = json instanceof Number given ? given : (Number) 0;
    if (raw == String.class) {
      return json instanceof String ? json : "";
    } else if (raw == boolean.class || raw == Boolean.class) {
      return Boolean.TRUE.equals(json);
    } else if (raw == int.class || raw == Integer.class) {
      return number.intValue();
    } else if (raw == long.class || raw == Long.class) {
      return number.longValue();
    } else if (raw == double.class || raw == Double.class) {
      return number.doubleValue();
    } else if (raw == Optional.class) {
      Type content = elementType(type);
      return matchesType(rawType(content), json)
          ? Optional.of(readValue(content, json))
          : Optional.empty();
    } else if (raw == List.class) {
      List<Object> elements = new ArrayList<>();
      if (json instanceof List<?> list) {
        for (Object element : list) {
          elements.add(readValue(elementType(type), element));
        }
      }
      return elements;
    } else if (raw == Map.class) {
      Type key = ((ParameterizedType) type).getActualTypeArguments()[0];
      Map<Object, Object> values = new LinkedHashMap<>();
      for (Map.Entry<?, ?> field : fields.entrySet()) {
        values.put(
            readValue(key, field.getKey().toString()),
            readValue(elementType(type), field.getValue()));
      }
      return values;
    } else if (raw == BigDecimal.class) {
      return new BigDecimal(number.toString());
    } else if (raw == Object.class) {
      return json;
    } else if (raw.isEnum()) {
      return constant(raw, json);
    } else if (raw.isRecord()) {
      return readRecord(raw, fields);
    }
    throw new IllegalStateException("no JSON form for " + type);
  }

  private static Object constant(Class<?> type, Object word) {
    for (Object constant : type.getEnumConstants()) {
      if (toJson(constant).equals(word)) {
        return constant;
      }
    }
    if (UNKNOWN.equals(word)) {
      throw new IllegalStateException(type + " has no constant UNKNOWN");
    }
    return constant(type, UNKNOWN);
  }

  /** Returns whether a JSON value can be read as the given type. */
  private static boolean matchesType(Class<?> type, Object json) {
    if (Inlined.class.isAssignableFrom(type)) {
      for (Component component : SHAPES.get(type).components()) {
        if (component.isInlined()
            ? matchesType(component.valueClass(), json)
            : ((Map<?, ?>) json).get(component.name()) != null) {
          return true;
        }
      }
      return false;
    } else if (Number.class.isAssignableFrom(type)) {
      return json instanceof Number;
    } else if (type.isEnum()) {
      return json instanceof String;
    }
    return type.isRecord() ? json instanceof Map : type.isInstance(json);
  }

  private static Shape inspect(Class<?> type) throws ReflectiveOperationException {
    List<Component> components = new ArrayList<>();
    List<Class<?>> parameters = new ArrayList<>();
    for (RecordComponent component : type.getRecordComponents()) {
      Field field = type.getDeclaredField(component.getName());
      field.setAccessible(true);
      Type declared = field.getGenericType();
      Class<?> valueClass =
          rawType(field.getType() == Optional.class ? elementType(declared) : declared);
      components.add(new Component(snakeCase(field.getName()), field, declared, valueClass));
      parameters.add(field.getType());
    }
    Constructor<?> constructor = type.getDeclaredConstructor(parameters.toArray(new Class<?>[0]));
    constructor.setAccessible(true);
    return new Shape(components, constructor);
  }

  private static Class<?> rawType(Type type) {
    return (Class<?>) (type instanceof ParameterizedType generic ? generic.getRawType() : type);
  }

  /** Returns the element or value type of an {@code Optional}, {@code List} or {@code Map}. */
  private static Type elementType(Type type) {
    Type[] arguments = ((ParameterizedType) type).getActualTypeArguments();
    return arguments[arguments.length - 1];
  }

  private static String snakeCase(String camelCase) {
    StringBuilder name = new StringBuilder();
    for (int i = 0; i < camelCase.length(); i++) {
      char letter = camelCase.charAt(i);
      name.append(Character.isUpperCase(letter) ? "_" : "").append(Character.toLowerCase(letter));
    }
    return name.substring(0, name.length() - (camelCase.endsWith("_") ? 1 : 0));
  }
}
